import { describe, expect, test } from 'vitest';
import { cellKey, filterRows, isNumeric, tableToJson } from '@/components/commands/answer';
import { supportsWord, offeredWords } from '@/lib/api/four-letter-words';

test('ClickHouse Keeper and ZooKeeper are each offered only the four-letter words they support', () => {
  const ofKeeper = offeredWords.filter((word) => supportsWord(true, word));
  const ofZooKeeper = offeredWords.filter((word) => supportsWord(false, word));
  expect(ofKeeper).toEqual(expect.arrayContaining(['srvr', 'lgif']));
  expect(ofZooKeeper).toEqual(expect.arrayContaining(['srvr', 'hash']));
  expect([ofKeeper.includes('hash'), ofZooKeeper.includes('lgif')]).toEqual([false, false]);
});

describe('parsed command output', () => {
  const rows = [
    ['zk_avg_latency', '0.5'],
    ['zk_packets_received', '12'],
    ['zk_server_state', 'leader'],
  ];
  test('filters by any cell, ignoring case', () => {
    expect(filterRows(rows, 'LEADER')).toEqual([rows[2]]);
    expect(filterRows(rows, '  ')).toEqual(rows);
    expect(filterRows(rows, 'nothing')).toEqual([]);
  });
  test('a column is numeric only if every non-empty cell is a number', () => {
    expect(isNumeric(rows, 1)).toBe(false);
    expect(isNumeric(rows.slice(0, 2), 1)).toBe(true);
    expect(isNumeric([['']], 0)).toBe(false);
  });
  test('integers stay exact as sort keys', () => {
    expect(cellKey('144115218547277831', true)).toBe(144115218547277831n);
    expect(cellKey('0.5', true)).toBe(0.5);
    expect(cellKey('', true)).toBeNull();
    expect(cellKey('12', false)).toBe('12');
  });
  test('copy as JSON keeps cells as the server wrote them', () => {
    const json = tableToJson({ columns: ['sid', 'path'], rows: [['144115218547277831', '/a'], ['1']] });
    expect(JSON.parse(json)).toEqual([
      { sid: '144115218547277831', path: '/a' },
      { sid: '1', path: '' },
    ]);
  });
});
