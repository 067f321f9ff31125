/** Nearly every restore has one of these, and they only describe what its user has asked for. */
const routineNames: readonly string[] = ["age", "sessions", "nodes", "node_ids", "servers", "others"];

/** Whether a restore or a plan goes on without this warning being accepted. Any other stops it, also a new one. */
export const isRoutineWarning = ({ name }: { name: string }): boolean => routineNames.includes(name);
