export { signOutAndReload } from "./leave.ts";
