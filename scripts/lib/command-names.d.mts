export const recordsProgram: string;
export const fileProgram: string;
export function chooseProgram(command?: string): string;
