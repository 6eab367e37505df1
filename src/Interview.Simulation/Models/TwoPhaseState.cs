using Interview.Simulation.Kernel;

namespace Interview.Simulation.Models;

/// <summary>A state of <see cref="TwoPhaseCommit"/>, packed into 64 bits.</summary>
/// <remarks>
/// Each resource manager uses four bits: two for its status, one for whether it sent Prepared, and one for whether that
/// was received. The top four bits are the transaction manager's: two for its status, and one for each decision sent.
/// </remarks>
public readonly record struct TwoPhaseState
{
    private const int BitsEach = 4;
    private const ulong StatusMask = 0b0011;
    private const ulong Sent = 0b0100;
    private const ulong Received = 0b1000;
    private const int CoordinatorShift = 60;
    private const ulong CommitSent = 0b0100UL << CoordinatorShift;
    private const ulong AbortSent = 0b1000UL << CoordinatorShift;

    private readonly ulong _bits;

    private TwoPhaseState(ulong bits)
    {
        _bits = bits;
    }

    /// <summary>The transaction manager's status in two-phase commit.</summary>
    public CoordinatorStatus Coordinator => (CoordinatorStatus)((_bits >> CoordinatorShift) & StatusMask);

    /// <summary>Whether Commit has been sent. Once sent, it stays deliverable forever.</summary>
    public bool IsCommitSent => (_bits & CommitSent) != 0;

    /// <summary>Whether Abort has been sent. Once sent, it stays deliverable forever.</summary>
    public bool IsAbortSent => (_bits & AbortSent) != 0;

    /// <summary>Returns a resource manager's status.</summary>
    /// <param name="manager">The resource manager's zero-based index.</param>
    public ManagerStatus GetStatus(int manager) => (ManagerStatus)((_bits >> (manager * BitsEach)) & StatusMask);

    /// <summary>Whether a resource manager ever sent its message Prepared.</summary>
    /// <param name="manager">The resource manager's zero-based index.</param>
    public bool HasSent(int manager) => (_bits & (Sent << (manager * BitsEach))) != 0;

    /// <summary>Whether the transaction manager has received the message Prepared of a resource manager.</summary>
    /// <param name="manager">The resource manager's zero-based index.</param>
    public bool IsReceived(int manager) => (_bits & (Received << (manager * BitsEach))) != 0;

    internal ulong Fingerprint => SplitMix64.Mix(_bits);

    internal TwoPhaseState With(CoordinatorStatus coordinator)
    {
        var withoutStatus = _bits & ~(StatusMask << CoordinatorShift);
        var sent = coordinator == CoordinatorStatus.Committed ? CommitSent : AbortSent;
        return new(withoutStatus | ((ulong)coordinator << CoordinatorShift) | sent);
    }

    internal TwoPhaseState With(int manager, ManagerStatus status)
    {
        var shift = manager * BitsEach;
        var sent = status == ManagerStatus.Prepared ? Sent << shift : 0;
        var withoutStatus = _bits & ~(StatusMask << shift);
        return new(withoutStatus | ((ulong)status << shift) | sent);
    }

    internal TwoPhaseState WithReceived(int manager) => new(_bits | (Received << (manager * BitsEach)));

    /// <summary>The same state with the resource managers in ascending order of their four bits.</summary>
    internal TwoPhaseState Sorted(int managers)
    {
        // Counting sort: an orbit depends only on the number of managers in each of the 16 states.
        Span<byte> counts = stackalloc byte[16];
        for (var manager = 0; manager < managers; manager++)
        {
            counts[(int)(_bits >> (manager * BitsEach)) & 0b1111]++;
        }

        var bits = _bits & (0b1111UL << CoordinatorShift);
        var position = 0;
        for (var managerBits = 0; managerBits < counts.Length; managerBits++)
        {
            for (var i = 0; i < counts[managerBits]; i++)
            {
                bits |= (ulong)managerBits << (position * BitsEach);
                position++;
            }
        }

        return new(bits);
    }
}

/// <summary>The transaction manager's status in two-phase commit.</summary>
public enum CoordinatorStatus
{
    /// <summary>The transaction manager is collecting votes.</summary>
    Init,

    /// <summary>The transaction manager decided to commit.</summary>
    Committed,

    /// <summary>The transaction manager decided to abort.</summary>
    Aborted,
}

/// <summary>A resource manager's status in two-phase commit.</summary>
public enum ManagerStatus
{
    /// <summary>The resource manager hasn't voted yet.</summary>
    Working,

    /// <summary>The resource manager voted yes and is waiting for the decision.</summary>
    Prepared,

    /// <summary>The resource manager has committed.</summary>
    Committed,

    /// <summary>The resource manager has aborted.</summary>
    Aborted,
}
