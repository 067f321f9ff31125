export const nodeFlags: string[];
export const compileCache: { NODE_COMPILE_CACHE: string | undefined };
