// The tools for teachers and students (docs/teach/class.md). They are HTML, because they need text fields, the clipboard and files.
// Only loader.mjs may import this file, or it would become part of the first visit's download.

export { assign } from './assign.mjs';
export { collect, resumeClass } from './collect.mjs';
export { editLab, handOut, record, resumeEditing } from './editor/main.mjs';
export { assignedScript, isAssigned, leftLab, open as openAssignment, played } from './student.mjs';
