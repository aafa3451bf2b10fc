import { HomeBar } from '@/components/layout/home-bar';
import { PageNotFound } from '@/components/layout/missing';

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
