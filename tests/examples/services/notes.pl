# notes.pl serve [sync] | write ADDRESS | list ADDRESS: the server and the clients of notes.yaml.
# The server appends each line to a file, and then echoes it. An empty line asks for the file.
use strict;
use IO::Socket::INET;

my ($role, $argument) = @ARGV;
if ($role eq 'serve') {
  $SIG{PIPE} = 'IGNORE';
  open my $notes, '+>>', 'notes' or die $!;
  syswrite $notes, "\n";    # A crash may have torn the last line.
  my $listener = IO::Socket::INET->new(LocalPort => 7007, Listen => 8, ReuseAddr => 1) or die $!;
  while (my $client = $listener->accept) {
    while (my $line = <$client>) {
      if ($line eq "\n") { print $client `cat notes`; last }
      syswrite $notes, $line or die $!;
      $notes->sync or die $! if $argument eq 'sync';
      print $client $line;
    }
  }
  die $!;
}
my $server = IO::Socket::INET->new("$argument:7007") or die $!;
if ($role eq 'list') { print $server "\n"; print <$server>; exit }
for (my $number = 1;; $number++) {
  print $server "note $ENV{FAILSIM_WORKLOAD_START}.$number\n";
  print scalar <$server> // die "The server has closed the connection.\n";
  select undef, undef, undef, 0.005;
}
