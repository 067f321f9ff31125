export { fullVersion } from "#core/kernel/release.ts";
