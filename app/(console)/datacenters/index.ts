export { LazyTryIt } from "./_components/lazy-try-it.tsx";
