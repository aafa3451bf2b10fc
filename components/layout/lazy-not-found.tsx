'use client';

import dynamic from 'next/dynamic';

/** Next loads the scripts of the not-found page with every page, so these are loaded only when it is shown. */
export const HomeBar = dynamic(() => import('./home-bar').then((module) => module.HomeBar));
export const PageNotFound = dynamic(() => import('./page-not-found').then((module) => module.PageNotFound));
