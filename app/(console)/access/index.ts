export { GrantList } from "./_components/grant-list.tsx";
export { usersQuery } from "./queries.ts";
