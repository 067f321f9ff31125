export { AddDestination } from "./_components/later.ts";
export { copyState } from "./_lib/copy-words.ts";
