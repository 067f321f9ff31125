export type ProgramId =
  "consul" | "postgresql" | "s3" | "azurite" | "chromium" | "nginx" | "age" | "promtool" | "systemd";
export type InstalledProgram = { path: string; version: string };
export type FindOptions = { fetch?: boolean; say?: (text: string) => void; cacheFolder?: string };

export class MissingProgram extends Error {}
export function findProgram(id: ProgramId, options?: FindOptions): Promise<InstalledProgram>;
export function pathOfProgram(id: ProgramId): Promise<string>;
export function programsOfThisSystem(): ProgramId[];
export function sourcesOf(id: ProgramId): { name: string }[];
