export { ConditionAct } from "./_components/condition-act.tsx";
export { SilenceButton } from "./_components/silence-button.tsx";
export { SilenceNotes } from "./_components/silence-notes.tsx";
export { silencesQuery } from "./queries.ts";
