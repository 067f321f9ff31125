export { TryIt } from "./_components/try-it.tsx";
