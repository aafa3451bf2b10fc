'use client';

import { useQuery } from '@tanstack/react-query';
import { useParams } from 'next/navigation';
import { useMemo } from 'react';
import { useLocale } from 'use-intl';
import type { ClustersResponse } from '@/lib/api/clusters';
import { formatList } from '@/lib/base/format';
import { withMemberNames } from '@/lib/api/member-facts/member-names';
import { clusterQuery } from '@/lib/queries/clusters';

export interface MemberStyle {
  /** A CSS colour. */
  readonly color: string;
  /** An SVG dash pattern, which distinguishes members once the colours repeat. */
  readonly dash: string | undefined;
}

/** The name and the colour that a member has on every page. An address that is not listed stays as it is, in grey. */
export interface MemberNames {
  readonly nameOf: (address: string) => string;
  readonly styleOf: (address: string) => MemberStyle;
  /** Replaces the members' addresses in a sentence. Not for commands or settings, which need the address. */
  readonly inText: (text: string) => string;
}

/** Violet and teal are left out, because they mean leader and observer. */
const colors = ['series-1', 'series-2', 'series-5', 'series-6', 'ink-2'];
const dashes = [undefined, '6 3', '3 3'];

/** Takes a cluster's `shortNames`. */
export function memberNamesOf(shortNames: Readonly<Record<string, string>> = {}): MemberNames {
  const names = new Map(Object.entries(shortNames));
  const addresses = [...names.keys()];
  const nameOf = (address: string) => names.get(address) ?? address;
  return {
    nameOf,
    styleOf: (address) => {
      const index = addresses.indexOf(address);
      return {
        color: `var(--${colors[index % colors.length] ?? 'ink-3'})`,
        dash: dashes[Math.floor(index / colors.length) % dashes.length],
      };
    },
    inText: (text) => withMemberNames(text, nameOf),
  };
}

const select = ({ clusters }: ClustersResponse) => clusters[0]?.shortNames;

/** For the cluster in the page's address, unless another is given. It sends no request: the frame keeps the cluster current. */
export function useMemberNames(cluster?: string): MemberNames {
  const shown = useParams<{ cluster?: string }>()?.cluster;
  const id = cluster ?? (shown && decodeURIComponent(shown));
  const { data } = useQuery({ ...clusterQuery(id), select, enabled: false });
  return useMemo(() => memberNamesOf(data), [data]);
}

/** Returns a function that lists members by their short names, in the page's language. */
export function useMemberList(): (addresses: readonly string[]) => string {
  const { nameOf } = useMemberNames();
  const locale = useLocale();
  return (addresses) => formatList(addresses.map(nameOf), locale);
}
