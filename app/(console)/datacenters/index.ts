export { LazyTryIt } from "./_components/late-try-it.tsx";
