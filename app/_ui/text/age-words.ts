export { formatElapsedTime } from "#core/kernel/time-words.ts";
