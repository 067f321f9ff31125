export function findOnPath(names: string[]): string | null;
export function outputOf(
  command: string,
  args: string[],
  options?: { cwd?: string; env?: Record<string, string>; timeoutMs?: number },
): Promise<string>;
export function versionOf(file: string, argument: string, pattern?: RegExp): Promise<string | null>;
