// The keys and records that a user selects in a snapshot, up to the plan of their partial restore.
export { RestoreButtons } from "./_components/later.tsx";
export { Tray } from "./_components/tray.tsx";
export {
  type Choice,
  parsePrefixPattern,
  toFolderChoice,
  toKeyChoice,
  toRecordChoice,
} from "./_lib/choices.ts";
export { planPartialRestore } from "./actions.ts";
