export { signOutAndReload } from "./sign-out.ts";
