import { HomeBar, PageNotFound } from '@/components/layout/lazy-not-found';

export default function NotFound() {
  return (
    <>
      <HomeBar />
      <main>
        <PageNotFound />
      </main>
    </>
  );
}
