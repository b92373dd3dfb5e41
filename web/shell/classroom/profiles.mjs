// Keeps the students who share a browser apart. A profile is a suffix of their storage keys.
// In assignments before version 3, the first student's is empty, so work from before there were profiles belongs to that student.

import { keep, load } from './service.mjs';

/** @typedef {{ profile: string, name: string, time: number, attempts: string[][][] }} Stored `attempts` has a list for each lab. */

/** @type {{ key: string, profile: string } | null} */
let active = load('sessionStorage', 'student');

export const activeProfile = () => active?.profile ?? '';

/** The profile that this tab has been using for an assignment. @param {string} key */
export const profileFor = (key) => (active?.key === key ? active.profile : undefined);

export const newProfile = () => `#${crypto.getRandomValues(new Uint32Array(1))[0]}`;

/** @param {{ key: string, profile: string } | null} choice */
export function setProfile(choice) {
  // The editor's draft belongs to the previous student.
  if ((choice?.profile ?? '') !== activeProfile()) keep('sessionStorage', 'script', null);
  active = choice;
  keep('sessionStorage', 'student', choice);
}

/** The students who have begun an assignment in this browser, latest first. @param {string} key @returns {Stored[]} */
export function storedProfiles(key) {
  const prefix = `switchyard-${key}`;
  return storageKeys().filter((one) => one.startsWith(prefix)).flatMap((one) => {
    const profile = one.slice(prefix.length);
    /** @type {{ name?: string, id?: string, partnerName?: string, time?: number, labs?: import('./work.mjs').Saved[] }} */
    const { name, id, partnerName, time = 0, labs = [] } = load('localStorage', key + profile) ?? {};
    const attempts = labs.map((lab) => lab.attempts);
    const names = [name || id, partnerName].filter(Boolean).join(' and ');
    return names || attempts.flat().length > 0 ? { profile, name: names, attempts, time: Math.max(time, ...labs.flatMap((lab) => lab.times ?? [])) } : [];
  }).sort((one, other) => other.time - one.time);
}

function storageKeys() {
  try {
    return Object.keys(localStorage);
  } catch {
    // The browser denies storage.
    return [];
  }
}
