/** The invented names of a company. Each function gives every index its own name. */

const words = (text: string): string[] => text.trim().split(/\s+/);

const domains = words(`
  order pay user item stock logistics search coupon member merchant
  cart price review message risk finance invoice refund warehouse purchase
  marketing content live support report settlement address gift supplier tax`);
const dubboParts = words('service query admin sync rule export archive audit batch open');
const springParts = words('web api gateway portal mobile console webhook feed worker');
const regions = words('cn eu us');
const nouns = words('Detail Status Record Account Config Item Batch Channel Policy Snapshot History Quota');
const aspects = words('Query Command Manage Notify Check Statistics Callback Import');
const events = words('created updated deleted paid failed retry dlq audit snapshot changelog');

/** Takes one word of each list, and changes the first list's fastest. When all are used, `round` counts up. */
function combination(index: number, ...lists: readonly (readonly string[])[]) {
  let rest = index;
  const parts = lists.map((list) => {
    const word = list[rest % list.length]!;
    rest = Math.floor(rest / list.length);
    return word;
  });
  return { parts, round: rest === 0 ? '' : String(rest + 1) };
}

/** The first ten belong to the team `order`, beginning with `order-service`. */
export function dubboName(index: number): string {
  const { parts, round } = combination(index, dubboParts, domains);
  return `${parts[1]}-${parts[0]}${round}`;
}

export function springName(index: number): string {
  const { parts, round } = combination(index, springParts, domains, regions);
  return `${parts[1]}-${parts[0]}-${parts[2]}${round}`;
}

export function interfaceName(application: string, index: number): string {
  const { parts, round } = combination(index, nouns, aspects);
  const domain = application.split('-')[0]!;
  const type = `${domain[0]!.toUpperCase()}${domain.slice(1)}${parts.join('')}${round}Service`;
  return `com.example.${application.replace('-', '.')}.api.${type}`;
}

export function topicName(index: number): string {
  const { parts, round } = combination(index, events, domains, nouns);
  return `${parts[1]}.${parts[2]!.toLowerCase()}${round}.${parts[0]}`;
}

export const methodNames = words(`
  batchGetByIds cancel countByCondition create deleteById existsByCode getById getDetail
  listByMerchantId listByUserId pageQuery submit updateRemark updateStatus`);

/** 250 addresses share each third number. */
export const numberedAddress = (network: string, index: number): string =>
  `${network}.${Math.floor(index / 250) % 250}.${(index % 250) + 2}`;
