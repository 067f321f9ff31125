export type Part = { index: number; count: number };
export function filesOfPart<File>(files: readonly File[], part: Part): File[];
