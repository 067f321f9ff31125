import { findProgram } from "./programs/find-program.mjs";

/** @param {Parameters<typeof findProgram>[1]} options */
export const findConsul = (options) => findProgram("consul", options);
