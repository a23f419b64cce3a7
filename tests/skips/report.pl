# report.pl JUNIT_FILE: names every test of a ctest run that failed or was skipped, and prints the counts.
#
# Exits with 1 if a test failed. A test has also failed if it could not start, ran no case, or was skipped without a reason.
# It uses no module, because `tools/test` must work with the Perl of a bare Debian.
use strict;
use warnings;

my $no_reason = 'No reason was given.';

# How each framework names a case that it skips. The patterns match bytes of UTF-8.
my @skip_patterns = (
  qr/^Skipped(?: \[(?<case>.+?)\])?: (?<reason>.+)/m,  # needs.sh and the pytest plugin
  qr/^.+: Skipped\n(?<reason>(?:(?!\[ [A-Z ]{8} \]).*\n)*)\[  SKIPPED \] (?<case>[^\s,]+)/m,  # GoogleTest
  qr/^(?<case>.+) \.\.\. skipped ['"](?<reason>.*)['"]$/m,  # unittest -v
  qr/^(?: +\S+\.go:\d+: (?<reason>.*)\n)? *--- SKIP: (?<case>\S+)/m,  # go test -v
  qr/^ *ok \d+ - (?<case>.+) # (?:SKIP|TODO)(?<reason>.*)/m,  # node --test, as TAP
  qr/^ *\xef\xb9\xa3 (?<case>.+) \([\d.]+ms\) # (?<reason>.*)/m,  # node --test, as a list
  qr/^\ *\[[!?]\]\ (?<case>.+?)(?:\ is\ (?:skipped|inconclusive))?(?:,?\ because\ (?<reason>.+?))?
    (?:\ [\d.]+m?s(?:\ \(.*\))?)?$/mx,  # Pester
);

# How each framework counts them. This finds the skips of a suite that is too quiet to name them.
my @total_patterns = (
  qr/^\[  SKIPPED \] (\d+) tests?,/m, qr/^  YOU HAVE (\d+) DISABLED/m,  # GoogleTest
  qr/\b(\d+) (?:skipped|xfailed)(?=.* in [\d.]+s\b)/m,  # pytest
  qr/^(?:OK|FAILED) \(.*skipped=(\d+)/m,  # unittest
  qr/^(?:#|\xe2\x84\xb9) (?:skipped|todo) (\d+)$/m,  # node --test
  qr/\b(?:Skipped|Inconclusive): (\d+)(?=,.* NotRun: )/m,  # Pester
);

# GoogleTest, unittest, Go and Node.js succeed even if no case ran.
my $nothing_passed = qr/^\[  PASSED  \] 0 tests|^Ran 0 tests|^testing: warning: no tests to run|^(?:#|\xe2\x84\xb9) pass 0$/m;

my %entities = (quot => '"', apos => "'", lt => '<', gt => '>', amp => '&');
sub unescaped { return $_[0] =~ s/&(quot|apos|lt|gt|amp);/$entities{$1}/gr }

sub skips_in {
  my ($test, $output) = @_;
  my @skips;
  for my $pattern (@skip_patterns) {
    while ($output =~ /$pattern/g) {
      my ($case, $reason) = ($+{case} // $test, $+{reason} // '');
      push @skips, {name => $case eq $test ? $test : "$test > $case", reason => join(' ', split(' ', $reason)) || $no_reason};
    }
  }
  my $unnamed = -@skips;
  $unnamed += $_ for map { $output =~ /$_/g } @total_patterns;
  return @skips, map { +{name => "$test > unnamed case $_", reason => $no_reason} } 1 .. $unnamed;
}

# Returns "passed", "skipped" or the kind of failure, followed by what the test has skipped.
sub judge {
  my ($name, $status, $element) = @_;
  return 'skipped', {name => $name, reason => 'The test is disabled.'} if $status eq 'disabled';
  my $output = $element =~ m{<system-out>([^<]*)} ? unescaped("$1") : '';
  $output =~ s/\[NON-XML-CHAR-0x1B\]\[[\d;]*m//g;  # ctest writes the escape character of a colour in this form.
  my @skips = skips_in($name, $output);
  return 'failed', @skips if $status eq 'fail';
  if ($status eq 'run') {
    return 'passed', @skips unless $output =~ $nothing_passed || grep { $_->{name} eq $name } @skips;
    return @skips ? 'skipped' : 'failed, ran no case', @skips;
  }
  return 'failed, not run' unless $element =~ /<skipped message="SKIP_/;
  return 'failed, skipped without a reason' unless grep { $_->{reason} ne $no_reason } @skips;
  return 'skipped', @skips;
}

open my $file, '<', $ARGV[0] or die "$ARGV[0]: $!\n";
my $report = do { local $/; <$file> };
$report =~ m{</testsuite>\s*\z|<testsuite[^<]*/>\s*\z} or die "$ARGV[0] is incomplete.\n";
my (undef, @elements) = split /<testcase\b/, $report;

my ($passed, @failures, @skipped) = (0);
for my $element (@elements) {
  my ($name, $status) = $element =~ /\A\s+name="([^"]*)"[^>]*\sstatus="(\w+)"/ or die "$ARGV[0] has a test without a status.\n";
  $name = unescaped($name);
  my ($verdict, @skips) = judge($name, $status, $element);
  push @skipped, @skips;
  ++$passed if $verdict eq 'passed';
  push @failures, "$verdict: $name" if $verdict =~ /^failed/;
}
print "Skipped [$_->{name}]: $_->{reason}\n" for sort { $a->{name} cmp $b->{name} } @skipped;
print "$_\n" for @failures;
printf "%d passed, %d failed, %d skipped\n", $passed, scalar @failures, scalar @skipped;
exit(@failures ? 1 : 0);
