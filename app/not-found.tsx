import { HomeBar } from '@/components/layout/home-bar';
import { PageNotFound } from '@/components/layout/page-not-found';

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
