import "server-only";

/** The folder with the files of the manual, from server/main.ts. */
export const getManualRoot = (): string =>
  String((globalThis as Record<symbol, unknown>)[Symbol.for("snapkeep.manual")]);
