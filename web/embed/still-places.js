/** @type {Record<string, number[]>} */
export default {};
