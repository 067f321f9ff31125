export function findPostgresql(options?: { say?: (text: string) => void }): Promise<string | null>;
