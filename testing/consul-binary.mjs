import { findProgram } from "./programs/find-program.ts";

/** Other programs import this path. @param {Parameters<typeof findProgram>[1]} options */
export const findConsul = (options) => findProgram("consul", options);
