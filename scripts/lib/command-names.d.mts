export const recordsProgram: string;
export const fileProgram: string;
export function programOf(command?: string): string;
