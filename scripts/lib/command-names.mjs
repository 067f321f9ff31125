/**
 * Commands that use Snapkeep's database and need its native code. All others are in a single file that runs anywhere.
 */
const recordsCommands = [
  "token",
  "user",
  "audit",
  "destination",
  "release",
  "changes",
  "evidence",
  "import",
  "backup",
  "records",
  "key",
  "doctor",
  "service",
];

export const recordsProgram = "snapkeep-admin";
export const fileProgram = "snapkeep";

/** The program that a command belongs to. */
export const chooseProgram = (command = "") =>
  recordsCommands.includes(command) ? recordsProgram : fileProgram;
