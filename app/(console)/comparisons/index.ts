export { DifferencesFromNow } from "./_components/restore/later.tsx";
