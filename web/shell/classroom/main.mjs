// The tools for teachers and students (docs/teach/class.md). They are HTML, because they need text fields, the clipboard and files.

export { assign } from './assign.mjs';
export { editLab, handOut } from './editor/main.mjs';
export { record } from './recorder.mjs';
export { assignedScript, isAssigned, leftLab, played } from './student.mjs';
