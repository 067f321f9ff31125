export { ageWords } from "#core/kernel/time-words.ts";
