import { gunzipSync } from 'node:zlib';
import type { ProtoFile } from '@/lib/data/protobuf/read-file';

/** Realistic schema files, and a value that the C++ and Go libraries encode the same way. */

export const moneyProto = `syntax = "proto2";
package shop.common;
message Money {
  required string currency = 1 [default = "EUR"];
  optional int64 cents = 2;
  optional group Rate = 3 { optional double factor = 1; }
  extensions 100 to 199;
}
extend Money { optional string remark = 100; }
`;

export const ordersProto = `// Orders of the shop.
syntax = "proto3";

package shop.v1;

import "common/money.proto";
import "google/protobuf/timestamp.proto";

option java_package = "com.example.shop";

enum State {
  STATE_UNSPECIFIED = 0;
  STATE_PAID = 1;
  STATE_SENT = 2;
}

message Order {
  message Line {
    string sku = 1;
    uint32 count = 2;
    common.Money price = 3;
  }

  string order_id = 1;
  int64 customer = 2 [json_name = "client"];
  optional State state = 3;
  repeated Line lines = 4;
  map<string, Line> gifts = 5;
  map<int64, State> history = 6;
  google.protobuf.Timestamp placed_at = 9;
  repeated sint32 ratings = 10;
  repeated double weights = 11 [packed = false];
  float discount = 13;
  fixed64 serial = 16;
}

service Orders {
  rpc Get(Order) returns (Order);
}
`;

export const nodeProto = `edition = "2023";
package shop.next;
option features.field_presence = IMPLICIT;
message Node {
  int32 id = 1 [features.field_presence = EXPLICIT];
  Node next = 2 [features.message_encoding = DELIMITED];
  repeated int32 codes = 3 [features.repeated_field_encoding = EXPANDED];
}
`;

export const textFile = (name: string, text: string): ProtoFile => ({
  name,
  bytes: new TextEncoder().encode(text),
});

export const shopFiles = [
  textFile('orders.proto', ordersProto),
  textFile('money.proto', moneyProto),
  textFile('node.proto', nodeProto),
];

const unpacked = (text: string): Uint8Array => new Uint8Array(gunzipSync(Buffer.from(text, 'base64')));

/** `orders.proto` as a compiler writes it with `--descriptor_set_out`, without and with `--include_imports`. */
export const aloneSet = {
  name: 'alone.desc',
  bytes: unpacked(`
  H4sIAAAAAAACA3VSy27TQBSN4/qRmzZyh4emBokKgRRYOCIIgVggJTS0QbRUk1RiF7nONBnVj8gzKeQP+Ao+lBXziNsQxMKSzz1nztw598JvF3aL
  ckpLHi3KQhTI4/NiEd28ClFSZFmRd+RHV4YMn8yKYpbSjkaXy6uOYBnlIs4WRvD0lwPOV2WHDsDXvhM2xdah1W4QT+PhFGHwkyUXRUZLXJeUTdwk
  ZTQX6AU40k1QbMtyq9uK1s1EI1U9qRFD/7QsJU1ZTjneObTbze69W6m+PvoiOWIUqAPOjF0Jjh0tPdiSHitukItyRYwOvQFvzmSD5Qq7+sijrSMn
  hjWHKi16C41FGid0OokFbsgXNLthZBKLqsSicZUY8Y24J2QgXhkLls84BnnfPqkgegzed8pmc9l8UzJWvx7USFVCIfhTxpNimQu8J++rk1uMHoLL
  acniFAeScckahd9gR2WDArD59XI9GvWL7oNjrNRM9ogBqA3OomSJGUmzi0wSZjeiU7UbxAjCU4C7KJX/NV1V/vJXTewmTpdU+/9vYlrxvv7OCj/D
  7mbMm4a2MXy2afjPtmx49X1wJ3pzXn4AR7PoAeyPxr3xYHJxNjoffBx+Gg6OghpqAZjyeW94FFh3eDQ4Gwf1bgdc3S5Hz8E+pgK1/n5GuIX7CAIZ
  VkR/yJHLPVDkpau34fUfI0QRmX0DAAA=`),
};
export const wholeSet = {
  name: 'orders.desc',
  bytes: unpacked(`
  H4sIAAAAAAACA4VTy27TQBTtxLGT3LTBnfJwDWqrCqRQJEcEIVCRkBoa0vIo0SQViE3kOlPXimNHttOSD0BizQewYMmX8B18BWID87DTkBaxsORz
  77ln7hN+IMBOOByGQY19dGKNojAJcTk+CUeWdGx+RqC+5k68DkVnHEU0cCYG2shVS9tK85CQqRFfBdWhQRIbuQ1UVYgE+B7kIzuhhsKMUL9hzYhb
  QtgizE0EyVyDPEf4OmjHtpOEEXsJVRFJ0ZZa7Ovf0fYWaBEd2tEA44t6Rp+FlEjKgN8I1t0wdH1aE+UdjY9riTekcWIPR2nFVyTBygibT6DUzTjY
  gEJMnTDoxyIbhWSQVxzYQSgrVokEjY8IVlhC1pxoozKVbHNTG72vpxQ39O3AtcLInclxMqJxbRCEZ8F5vqOjnwh9zSmtduNbbq0lo9tpiPWW+v5L
  HtDlsUea0HoAvzRYDKM+jeK03ILo2el985Lpm/9r1uYXFdQ3XA6vQlHo9ry+6EyJFATe77Oesb2Ik3BIo3QdNMf32ELgu6AytXQhKvWKlSZjdbh1
  b4FI9yeEONX3Ahob+Q2lWq6vTKnieesV8xHJwDVQXe+Y7Z4qqKtz1Bb3NYMkmhDJww+hcOKxBKOJoYmQm3Mhe9IrgzIufgSlkW87tN+zE6PEKijX
  zflBW9M5k6Ik7yR8idiGe4EbG8DeWyYZxLegcEY994QlX2Ye1MjpCyQzYROKfS92wnGQGEvsvRyZYn4lMY082zd05tFIisx3kOe9wToo8WCcjob/
  ihMVUnwmS0QCXAV1FHmOHEm5fslNEUkwXwOct5LrD+gk02e/fGKntj+mQv9fExOM7dxjZL6Axdk2zwoqUvD2rOCFbZnRahRB64nN2XoKqvDia7Dc
  6e50m73Dg067+Wz/+X5zV1/AFQBpbu/s7+roHHeaB109V6+BJtKN8R1QWjTBlb/LMOdwA4PO751+YCNne8Cd2fH9AWGK2pRkBQAA`),
};

const hex = (digits: string): Uint8Array => new Uint8Array(Buffer.from(digits.replace(/\s/g, ''), 'hex'));

/** A `shop.v1.Order`, written by another library. */
export const orderBytes = hex(`
  0a04412d31371081808080808080101801221c0a0374656110021a130a0345555210c2031b09000000000000f83f1c2a0c0a03
  41646112050a0363757032090880d095ffbc3110024a0b08dcf5afd9061080e59a775204010ad80459000000000000e03f5900
  0000000000f03f6dcdcccc3d8101ffffffffffffffff`);
/** A `shop.next.Node`. */
export const nodeBytes = hex('0800130807180118feffffffffffffffff0114');
