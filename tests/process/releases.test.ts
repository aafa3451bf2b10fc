import { describe } from 'vitest';
import { otherReleases, testDataOf } from '../releases/use';

describe.each(otherReleases)('the data of release %s', testDataOf);
