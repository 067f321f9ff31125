export { LateTryIt } from "./_components/late-try-it.tsx";
