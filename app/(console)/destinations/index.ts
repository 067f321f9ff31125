export { AddDestination } from "./_components/later.ts";
