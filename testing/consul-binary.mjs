// JavaScript, because programs outside of this repository import this path.
import { findProgram } from "./programs/find-program.ts";

/** @param {import("./programs/find-program.ts").FindOptions} options */
export const findConsul = (options) => findProgram("consul", options);
