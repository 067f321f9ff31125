/** Appended to a snapshot's address, it opens the dialog that runs a drill. */
export const runDrillHash = "#run-drill";
