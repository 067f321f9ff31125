export function bundle(folder: string): Promise<string[]>;
export function bundleRecordsCommand(folder: string): Promise<void>;
export function bundleCommand(folder: string): Promise<void>;
export function bundleInto(folder: string, entries: Record<string, string>): Promise<void>;
export const besidePrograms: Record<string, string>;
