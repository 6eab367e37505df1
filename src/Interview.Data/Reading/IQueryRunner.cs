using Interview.Data.Model;

namespace Interview.Data.Reading;

/// <summary>Runs the short reads that every page or click makes.</summary>
public interface IQueryRunner
{
    /// <summary>Runs a query, which must track nothing and read all its rows before it returns.</summary>
    Task<T> Run<T>(Func<InterviewDb, Task<T>> query);
}
