import type { FindOptions, InstalledProgram } from "./programs/find-program.mjs";

export function findConsul(options: FindOptions): Promise<InstalledProgram>;
